/** A line of code that neither opens nor closes a template literal, whose lines can look like anything. */
const LINE = '[^`\\n]*(?:`[^`\\n]*`[^`\\n]*)*';
/** The bundler does not indent a property that follows a comment, so a block begins with a keyword. */
const KEYWORD = '(?:async|function|class|const|let|var)';
/** A top-level function, class or table as the bundler prints it: a first line, indented lines and a closing bracket. */
const BLOCK = new RegExp(`^(${KEYWORD} [^\`\\n]*[{[]\\n)((?:\\t${LINE}\\n)+)(?=[}\\]])`, 'gm');

/**
 * Replaces the bodies of top-level blocks with spaces, so that all other code keeps its position.
 * Parsing the result is much faster, because passing a syntax tree to JavaScript costs more than building it.
 *
 * @param {string} code printed by the bundler
 */
export function blankBodies(code) {
  return code.replace(BLOCK, (_, head, body) => head + ' '.repeat(body.length));
}
