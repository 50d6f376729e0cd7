/**
 * A top-level function as the bundler prints it: a first line, indented lines and a closing brace. A
 * function with a template literal does not match, because the lines of a template can look like anything.
 */
const FUNCTION = /^((?:export )?(?:async )?function\b[^`\n]*\{\n)((?:\t[^`\n]*\n)+)(?=\}$)/gm;

/**
 * Replaces the bodies of top-level functions with spaces, so that all other code keeps its position.
 * Parsing the result is much faster, because passing a syntax tree to JavaScript costs more than building it.
 *
 * @param {string} code printed by the bundler
 * @param {(body: string) => boolean} [isNeeded] selects the bodies to keep
 */
export function blankBodies(code, isNeeded = () => false) {
  return code.replace(FUNCTION, (whole, head, body) =>
    isNeeded(body) ? whole : head + ' '.repeat(body.length),
  );
}
