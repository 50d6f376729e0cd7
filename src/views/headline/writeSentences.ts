/** Writes the headline's text as one element for each sentence, so that whole sentences can be hidden. */

/** A number with the unit or the word that follows it. */
const QUANTITY = /(\d(?:[\d,.–\u202f]| (?=\d{3}))* (?:[A-Za-zµ%]+|\p{Script=Han}))/u;

export function splitSentences(text: string): readonly string[] {
  return text.split(/(?<=[.?] |[。？](?![）”]))/).filter((sentence) => sentence !== '');
}

/** The first sentence is a `b`. Quantities are `data` elements, which must not break across lines. */
export function writeSentences(parent: HTMLElement | null, text: string): void {
  if (parent === null || parent.textContent === text) return;
  const sentences = splitSentences(text);
  while (parent.children.length > sentences.length) parent.lastElementChild?.remove();
  for (const [at, sentence] of sentences.entries()) {
    const element =
      parent.children[at] ?? parent.appendChild(document.createElement(at === 0 ? 'b' : 'span'));
    if (element.textContent !== sentence)
      element.replaceChildren(...sentence.split(QUANTITY).map(asNode));
  }
}

function asNode(text: string, at: number): Node | string {
  return at % 2 === 0 ? text : Object.assign(document.createElement('data'), { textContent: text });
}
