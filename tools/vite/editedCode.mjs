/**
 * Returns the result of a plugin's edit. It computes a source map only if the build writes one.
 *
 * @param {import('magic-string').default} edited
 * @param {import('vite').Environment} environment
 */
export function editedCode(edited, { config }) {
  const map = config.build.sourcemap ? edited.generateMap({ hires: 'boundary' }) : null;
  return { code: edited.toString(), map };
}
