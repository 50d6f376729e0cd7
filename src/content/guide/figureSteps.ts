/** Helpers for writing the steps of a built-in figure, and for reading what they show. */
import type { Lesson, Step } from '../../model/formats/lessons/Lesson.ts';
import { drawingOf, hasPart, shownAt } from '../../model/formats/lessons/stepParts.ts';
import type { Claim } from '../../model/protocol/claims/Claim.ts';
import type { LocalizedText } from '../../model/protocol/LocalizedText.ts';

/** Whether the reader can type a key. The field stays for all steps, so that the figure keeps its size. */
export function takesKey({ steps }: Lesson): boolean {
  return steps.some(({ shows }) => shows?.includes('keyslot'));
}

export function showsMesh(figure: Lesson, at: number): boolean {
  return hasPart(shownAt(figure, at), 'mesh');
}

/** Whether a step has a drawing that is made from the summary alone, unlike the cards and the mesh. */
export function showsDiagram(figure: Lesson, at: number): boolean {
  return drawingOf(shownAt(figure, at)) !== null && !showsMesh(figure, at);
}

/** Holds once the default clients have had a whole second of replies again. */
export const CLIENTS_RECOVERED: Claim = {
  all: [
    { metric: 'lastFailoverOutageS', atLeast: 0 },
    { metric: 'unavailableShards', atMost: 0 },
    { metric: 'commandsPerSecond', atLeast: 280 },
  ],
};

/** A small server keeps up with the quiet traffic, but not with that of the sale. */
export const QUIET = { ratePerSecond: 500, readPercent: 95, timeoutMs: 100 } as const;
export const SALE = 'set rate 7000 on the clients';
/** Long enough for one whole second of measurements after a change. */
export const SETTLE_S = 2.2;
/** The picture calls a server overloaded after two busy seconds. */
export const IS_OVERLOADED: Claim = {
  all: [
    { metric: 'currentUnservedPercent', atLeast: 10 },
    { metric: 'elapsedS', atLeast: 2.5 },
  ],
};

/** Holds once a Sentinel has logged this event. */
export function logged(event: string): Claim {
  return { event: 'sentinel.event', facts: { event } };
}

export function both(en: string, zh: string = en): LocalizedText {
  return { en, zh };
}

/** The action that follows a step, and its label. Without commands, the script only continues. */
export function action(en: string, zh: string, ...commands: string[]): Pick<Step, 'actions'> {
  return { actions: [{ text: both(en, zh), commands }] };
}

export function kill(node: string): Pick<Step, 'actions'> {
  return action(`Kill ${node}`, `终止 ${node}`, `kill ${node}`);
}

/** An action that is labelled with the command that it sends. */
export function send(node: string, command: string): Pick<Step, 'actions'> {
  return action(command, command, `${node}> ${command}`);
}
