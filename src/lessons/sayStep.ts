/** A step's sentence, with its figures read from the run. */
import { FIGURES, type Figure, type FigureName } from '../protocol/claims/figures.ts';
import type { RunFacts } from '../protocol/claims/RunFacts.ts';
import type { Said } from './Lesson.ts';

/** Puts a figure into digits and a unit. */
export type SayFigure = (value: number, unit: Figure['unit']) => string;

/** A figure that is not known is said as a dash. */
export function sayStep(said: Said, language: keyof Said, facts: RunFacts, say: SayFigure): string {
  return said[language].replaceAll(/\{(\w+)\}/g, (_, name: string) => {
    if (name === REPLY) return lastReply(facts);
    const figure = FIGURES[name as FigureName] as Figure | undefined;
    const value = figure?.read(facts) ?? null;
    return figure === undefined || value === null ? '–' : say(value, figure.unit);
  });
}

/** `{reply}`: what a console was answered last, without its type. */
export const REPLY = 'reply';

function lastReply({ replies }: RunFacts): string {
  const text = replies.at(-1)?.text.trim() ?? '–';
  return text.replace(/^\((?:integer|error)\) /, '').replace(/^"(.*)"$/, '$1');
}

/** Names of the figures in a sentence. */
export function figuresIn(text: string): readonly string[] {
  return [...text.matchAll(/\{(\w+)\}/g)].map(([, name = '']) => name);
}

/** From where to where the last figure of a sentence reaches in which runs differ, else how long they took; null = they are alike. */
export function spreadIn(sentence: string, runs: readonly RunFacts[], say: SayFigure) {
  for (const name of ['elapsed', ...figuresIn(sentence)].toReversed()) {
    if (name === REPLY) return null;
    const { read, unit }: Figure = FIGURES[name as FigureName];
    const values = runs.flatMap((facts) => read(facts) ?? []);
    if (values.length === 0) continue;
    const [least, most] = [say(Math.min(...values), unit), say(Math.max(...values), unit)];
    if (least !== most) return { least, most, isElapsed: name === 'elapsed' };
  }
  return null;
}
