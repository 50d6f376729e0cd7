/**
 * A Vite plugin that turns every top-level function of a bundle into a constant, `function f() {}`
 * → `const f = function () {}`, and moves it to the top.
 *
 * V8 treats a function declaration as a mutable variable, so an inlined call must check each time
 * that the variable still holds the same function. This project never reassigns functions, and a
 * constant needs no check. The constants come first so that they are defined before any code runs
 * while the bundle loads.
 */
import MagicString from 'magic-string';
import { blankBodies } from './blankBodies.mjs';

/**
 * Related bundler options: inline constant values, and keep top-level `const` instead of converting
 * it to `var`.
 */
export const CONSTANTS = {
  optimization: { inlineConst: true },
  output: { topLevelVar: false },
};

/** @returns {import('vite').Plugin} */
export function constantFunctions() {
  return {
    name: 'slotscope:constant-functions',
    apply: 'build',
    renderChunk(code) {
      const moved = new MagicString(code);
      const { body } = this.parse(blankBodies(code));
      // In CommonJS, 'use strict' must stay the first statement.
      const top = body[0] !== undefined && 'directive' in body[0] ? body[0].end : 0;
      for (const node of body) {
        if (node.type !== 'FunctionDeclaration' || node.id === null) continue;
        const { start, end, id } = node;
        const kind = `${node.async ? 'async ' : ''}function${node.generator ? '*' : ''}`;
        moved.overwrite(start, id.end, `const ${id.name} = ${kind} `);
        moved.appendLeft(end, ';\n');
        if (start > top) moved.move(start, end, top);
      }
      const { sourcemap } = this.environment.config.build;
      return {
        code: moved.toString(),
        map: sourcemap ? moved.generateMap({ hires: 'boundary' }) : null,
      };
    },
  };
}
