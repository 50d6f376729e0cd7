/** A Vite plugin for the page's worker: the engine comes without Lua, which the worker fetches for the first script. */

const AT_ONCE = /^import ["']\.\/lua\.ts["'];/m;

/** @returns {import('vite').Plugin} */
export function luaOnDemand() {
  return {
    name: 'slotscope:lua-on-demand',
    apply: 'build',
    transform: {
      filter: { id: /\/src\/engine\/assemble\.ts$/ },
      handler(code) {
        if (!AT_ONCE.test(code)) throw new Error('assemble.ts no longer imports lua.ts');
        // Every line keeps its place, and so does the source map.
        return { code: code.replace(AT_ONCE, ''), map: null };
      },
    },
  };
}
