import { SEPARATOR_WIDTH } from './arrangeCards.ts';
import type { Phrase } from './Phrase.ts';
import { useFit } from './useFit.ts';

interface PartsProps {
  readonly phrases: readonly Phrase[];
  readonly width: number;
}

/** Phrases in one line, with a dot between them. */
export function Parts({ phrases, width }: PartsProps) {
  return useFit()
    .all(phrases, width, SEPARATOR_WIDTH)
    .map(
      (text, at) =>
        text !== '' && (
          <span key={at} data-tone={phrases[at]?.tone}>
            {at > 0 && <span data-tone="quiet"> · </span>}
            {text}
          </span>
        ),
    );
}
