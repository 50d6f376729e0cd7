/**
 * A Vite plugin that lets the first picture wait for its own rules only. The build makes one stylesheet, in which rules
 * of later parts have their place among the others. The page begins with an excerpt of it, and fetches the whole before
 * any later part shows (`src/app/laterStyles.ts`).
 */

/** As Vite names the classes of a CSS module. */
const MODULE_CLASS = /(?<=\.)_\w+_\w{5}_\d+/g;

/** @returns {import('vite').Plugin} */
export function firstStyles() {
  return {
    name: 'slotscope:first-styles',
    apply: 'build',
    generateBundle: {
      order: 'post',
      handler(_options, bundle) {
        const files = Object.values(bundle);
        const [page, whole] = [
          bundle['index.html'],
          files.find(({ fileName }) => fileName.endsWith('.css')),
        ];
        if (page?.type !== 'asset' || whole?.type !== 'asset')
          return this.error('there is no stylesheet');
        const html = String(page.source);
        const scripts = files.flatMap((file) =>
          file.type === 'chunk' && html.includes(file.fileName) ? file.code : [],
        );
        const source = excerpt(String(whole.source), scripts.join());
        const first = this.getFileName(this.emitFile({ type: 'asset', name: 'first.css', source }));
        const later = `<meta name="slotscope-styles" content="./${whole.fileName}" />`;
        page.source = html.replace(whole.fileName, first).replace('</head>', `${later}</head>`);
        return undefined;
      },
    },
  };
}

/**
 * @param {string} css
 * @param {string} script
 * @returns {string} without the rules of whose classes the script names none
 */
export function excerpt(css, script) {
  const kept = rulesIn(css).map((rule) => {
    const head = rule.slice(0, rule.indexOf('{') + 1);
    if (/^\s*@(media|container|supports)/.test(head)) {
      const inner = excerpt(rule.slice(head.length, -1), script);
      return inner === '' ? '' : `${head}${inner}}`;
    }
    const classes = head.match(MODULE_CLASS);
    return classes === null || classes.some((name) => script.includes(name)) ? rule : '';
  });
  return kept.join('');
}

/** The outermost ones, each with all that is nested in it. @param {string} css */
function rulesIn(css) {
  const rules = [];
  let [from, depth] = [0, 0];
  for (const { 0: sign, index } of css.matchAll(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[{}]/g)) {
    if (sign === '{') depth++;
    if (sign !== '}' || --depth > 0) continue;
    rules.push(css.slice(from, index + 1));
    from = index + 1;
  }
  return [...rules, css.slice(from)];
}
