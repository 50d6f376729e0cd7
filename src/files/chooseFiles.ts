/**
 * Opens the browser's file picker.
 *
 * @param accept file types in the format of `<input accept>`, or empty for all
 */
export function chooseFiles(accept: string, take: (files: readonly File[]) => void): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.accept = accept;
  input.multiple = accept === '';
  input.addEventListener('change', () => take([...(input.files ?? [])]));
  input.click();
}
