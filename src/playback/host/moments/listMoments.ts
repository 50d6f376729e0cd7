/** Joins the notes of one action or one loss into a moment, and numbers the moments. */
import { shorten } from '../../../model/base/shorten.ts';
import { decodeUtf8Lossily } from '../../../model/base/utf8.ts';
import type { Moment, MomentPart } from '../../../model/protocol/moments/Moment.ts';
import type { TypedCommand } from '../../../model/protocol/TypedData.ts';
import type { ConsoleLog } from '../ConsoleLog.ts';
import type { Note, Unnumbered } from './Note.ts';

const START: Unnumbered = { kind: 'start', subject: '', atUs: 0, nodes: [] };
const LINE_CHARS_MAX = 200;

type Redact = (command: TypedCommand) => TypedCommand;

export function listMoments(
  notes: readonly Note[],
  console: ConsoleLog,
  redact: Redact,
): readonly Moment[] {
  const shown = notes.filter(({ moment }) => moment !== undefined);
  const groups = Map.groupBy(
    shown,
    (note) => note.input?.[1] ?? (note.kind === 'loss' ? `${note.node} ${note.atUs}` : note),
  );
  const prompts = notes.filter(({ kind }) => kind === 'prompt');
  const joined = [...groups.values()].flatMap(
    (group) => join(group, prompts, console, redact) ?? [],
  );
  const counts = new Map<string, number>();
  return [START, ...joined]
    .toSorted((a, b) => a.atUs - b.atUs)
    .map((moment) => {
      const key = `${moment.keyKind ?? moment.kind} ${moment.subject}`;
      const nth = (counts.get(key) ?? 0) + 1;
      counts.set(key, nth);
      return { ...moment, nth };
    });
}

/** Returns null for a command that has not been answered yet. */
function join(
  group: readonly Note[],
  prompts: readonly Note[],
  console: ConsoleLog,
  redact: Redact,
): Unnumbered | null {
  const parts = group.map(({ moment }) => moment as Unnumbered);
  const first = parts[0] as Unnumbered;
  if (first.kind === 'loss')
    return { ...first, count: parts.reduce((sum, { count = 0 }) => sum + count, 0) };
  const { input: place, atUs } = group.at(-1) as Note;
  if (place === undefined) return first;
  const inputs = parts.flatMap((part) => part.inputs ?? []);
  const nodes = [...new Set(parts.flatMap((part) => part.nodes))];
  const byType = joinByType(parts);
  const isFault = /change|heal/.test(first.kind) && parts.some(({ kind }) => kind === 'fault');
  const moment: Unnumbered = {
    ...first,
    ...(isFault && { kind: 'fault', keyKind: first.kind }),
    subject: nodes.length === 1 ? (nodes[0] as string) : '',
    nodes,
    inputs,
    ...(byType.length > 1 && { parts: byType }),
  };
  const last = inputs.at(-1);
  if (first.kind === 'command' && last?.type === 'terminal.type') {
    const prompt = prompts.find(
      ({ node, inputs: before = 0 }) => node === last.terminal && before > place[0],
    );
    return prompt ? { ...moment, atUs: prompt.atUs } : null;
  }
  if (first.kind !== 'command' || last?.type !== 'console.command') return moment;
  const answer = console.answerTo(place[0]);
  if (answer === null) return null;
  const { argv, replies } = redact({ ...last, atUs, replies: answer.replies });
  const line = shorten(decodeUtf8Lossily(argv.join(' '), false), LINE_CHARS_MAX);
  const reply = replies.at(-1)?.text;
  return { ...moment, atUs: answer.atUs, line, ...(reply !== undefined && { reply }) };
}

function joinByType(parts: readonly Unnumbered[]): readonly MomentPart[] {
  return Array.from(Map.groupBy(parts, ({ inputs }) => inputs?.[0]?.type).values(), (same) => ({
    kind: (same[0] as Unnumbered).kind,
    nodes: [...new Set(same.flatMap(({ nodes }) => nodes))],
    inputs: same.flatMap(({ inputs = [] }) => inputs),
  }));
}
