/** Lets the person choose files. @param accept kinds that the browser offers, as `<input>` takes them; empty = all */
export function chooseFiles(accept: string, take: (files: readonly File[]) => void): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.accept = accept;
  input.multiple = accept === '';
  input.addEventListener('change', () => take([...(input.files ?? [])]));
  input.click();
}
