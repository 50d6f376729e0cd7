/**
 * Moves the `style` attributes of the still pictures to a style sheet, because a strict content security
 * policy blocks them. Each rule has the specificity of an ID, so that it still overrides the classes.
 */
export function extractStyles(html: string): { readonly html: string; readonly css: string } {
  const numbers = new Map<string, number>();
  const without = html.replaceAll(
    /(<\w+[^<>]*) style="([^"]*)"/g,
    (_, start: string, style: string) => {
      if (!numbers.has(style)) numbers.set(style, numbers.size);
      return `${start} data-style="${numbers.get(style)}"`;
    },
  );
  const rules = [...numbers].map(([style, number]) => `#text [data-style="${number}"]{${style}}`);
  return { html: without, css: rules.join('\n') };
}
