/**
 * Encodes a figure as the URL fragment `f1.<check>.<data>`, with the limits of a run's link. The data
 * holds a lesson file for each value of the figure's setting. `f1` links must remain readable forever.
 */
import { fail, ok, type Result } from '../../base/Result.ts';
import type { RequestError } from '../../protocol/messages.ts';
import { writeLesson } from '../lessons/writeLesson.ts';
import type { Codec } from '../runs/Codec.ts';
import { decodeJsonLink, encodeJsonLink, parseJson } from '../runs/link.ts';
import { readFigure } from './readFigure.ts';
import type { SharedFigure } from './SharedFigure.ts';

const FORM = { prefix: 'f', format: 1, content: 'figure' } as const;

export function encodeFigureLink(
  { chart, setting, firstStep, labels, labelsByValue, lessons }: SharedFigure,
  codec: Pick<Codec, 'deflate'>,
): Promise<Result<string, RequestError>> {
  const runs = lessons.map((lesson, at) => ({
    lesson: parseJson(writeLesson(lesson, 0)),
    labels: labelsByValue?.[at] ?? labels,
  }));
  const json = JSON.stringify({ chart, setting, firstStep, runs });
  return new Promise((resolve) => encodeJsonLink(FORM, json, codec, resolve));
}

export async function decodeFigureLink(
  link: string,
  codec: Pick<Codec, 'inflate'>,
): Promise<Result<SharedFigure, RequestError>> {
  const decoded = await new Promise<Result<{ readonly json: string }, RequestError>>((resolve) =>
    decodeJsonLink(FORM, link, codec, resolve),
  );
  if (!decoded.ok) return decoded;
  const figure = readFigure(parseJson(decoded.value.json));
  if (typeof figure !== 'string') return ok(figure);
  const text = `The figure in this link is not valid: ${figure}.`;
  return fail({ code: 'linkFigureInvalid', text, params: { why: figure } });
}
