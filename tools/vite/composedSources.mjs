/**
 * A Vite plugin that assigns the rules that `composes … from` copies to the style sheet that receives
 * them. They have no source file otherwise, about which Vite warns in every build.
 *
 * @returns {import('vite').Plugin}
 */
export function composedSources() {
  const name = 'slotscope:composed-sources';
  /** @type {import('vite').CSSOptions['postcss']} */
  const postcss = {
    plugins: [
      {
        postcssPlugin: name,
        OnceExit(root) {
          root.walkDecls((declaration) => {
            // A relative URL would be resolved from the wrong folder, so its warning remains.
            if (
              root.source &&
              !declaration.source?.input.file &&
              !declaration.value.includes('url(')
            )
              declaration.source = root.source;
          });
        },
      },
    ],
  };
  return { name, config: () => ({ css: { postcss } }) };
}
