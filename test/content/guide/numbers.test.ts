/**
 * A number in a caption, in a label or in a sentence that mentions a figure must be in words that
 * figures.long.test.ts checks. The word "one" and ordinals are not recognised as numbers.
 */
import { expect, test } from 'vitest';
import { readDocuments } from '../../../tools/vite/siteDocuments.mjs';
import type { Lesson } from '../../../src/model/formats/lessons/Lesson.ts';
import { CHAPTERS, FIGURES } from '../../../src/content/guide/chapters.ts';
import { figureOf } from '../../../src/content/guide/figureOf.ts';
import { OUTCOMES } from './outcomes.table.ts';
import { STATEMENTS } from './statements.table.ts';

/** A number, unless it is part of a name such as A/1, S2 or user:1. */
const DIGITS = /(?<![\w/:.,])\d+(?:[.,\u202f]\d+)*/g;
const SPELLED =
  /\b(?:two|three|four|five|six|seven|eight|nine|ten|half|both|single|(?:a|one) second)\b/gi;

/** The captions, and the labels of the actions that are not commands. */
function textsOf(figure: Lesson) {
  return figure.steps
    .slice(figureOf(figure).firstStep)
    .flatMap(({ text, orElse = [], actions = [] }) =>
      [text, orElse, actions.map((one) => one.text).filter(({ en, zh }) => en !== zh)].flat(),
    );
}

function uncheckedIn(texts: readonly string[], figures: readonly Lesson[]): string[] {
  const checked = figures
    .flatMap(({ name }) => [...(OUTCOMES[name] ?? []), ...(STATEMENTS[name] ?? [])])
    .map(([words]) => words)
    .toSorted((a, b) => b.length - a.length);
  return texts
    .map((text) => checked.reduce((rest, words) => rest.replaceAll(words, '…'), text))
    .filter((rest) => rest.match(DIGITS) ?? rest.match(SPELLED));
}

test.each(FIGURES)('the captions of $name have no unchecked number', (figure) => {
  expect(
    uncheckedIn(
      textsOf(figure).map(({ en }) => en),
      [figure],
    ),
  ).toEqual([]);
});

test.each(FIGURES)('the Chinese captions of $name have the numbers of the English', (figure) => {
  const digitsOf = (text: string): string[] => (text.match(DIGITS) ?? []).toSorted();
  for (const { en, zh } of textsOf(figure)) expect([zh, digitsOf(zh)]).toEqual([zh, digitsOf(en)]);
});

test.each(Object.entries(CHAPTERS))(
  '%s has no unchecked number about its figures',
  (name, figures) => {
    const text = readDocuments().get(`guide/en/${name}.md`) ?? '';
    const sentences = text.split(/(?<=\.) |\n/).filter((one) => /(?<![</])\bfigures?\b/.test(one));

    expect(uncheckedIn(sentences, figures)).toEqual([]);
  },
);
