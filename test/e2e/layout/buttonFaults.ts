/** Finds buttons that are covered, cover text, or are outside their card. */
import { contains, intersection, overlap } from './boxes.ts';
import type { Line, MeasuredButton, MeasuredPage } from './MeasuredPage.ts';

export function buttonFaultsIn({ buttons, lines }: MeasuredPage): readonly string[] {
  return buttons.flatMap((button, at) => {
    const { name, box, card, coveredBy, isOverlay } = button;
    const covered = lines.filter(
      (line) => !isOverlay && line.button !== at && covers(button, line),
    );
    return [
      ...(coveredBy === null ? [] : [`is below “${coveredBy}”`]),
      ...(card === null || contains(card, box) ? [] : ['is outside its card']),
      ...covered.map(({ text }) => `covers “${text}”`),
    ].map((fault) => `the button “${name}” ${fault}`);
  });
}

function covers(button: MeasuredButton, line: Line): boolean {
  return overlap(intersection(button.box, button.visible), intersection(line.box, line.visible));
}
