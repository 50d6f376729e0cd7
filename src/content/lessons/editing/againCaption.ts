/** The caption that the editor proposes for a story that is repeated with a change. */
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';

/** @param change a server, or a directive with its value */
export function againCaption(change: string): LocalizedText {
  return { en: `The same story again, with ${change}.`, zh: `改用 ${change}，再来一遍。` };
}

export function isAgainCaption({ en, zh }: LocalizedText): boolean {
  const proposed = againCaption(/, with (.*)\.$/s.exec(en)?.[1] ?? '');
  return en === proposed.en && zh === proposed.zh;
}
