/** Plays a figure without a browser, as a reader would, and keeps each of its steps. */
import type { Figure } from '../../../src/model/formats/figures/Figure.ts';
import type { LessonState } from '../../../src/content/lessons/LessonState.ts';
import type { RunFacts } from '../../../src/model/protocol/claims/RunFacts.ts';
import { FigureRun, STEPWISE, type FigureState } from '../../../src/page/site/figure/FigureRun.ts';
import type { CardsModel } from '../../../src/page/views/picture/cards/CardsModel.ts';
import { readCards } from '../../../src/page/views/picture/cards/readCards.ts';
import { shownAt } from '../../../src/model/formats/lessons/stepParts.ts';
import type { DiagramMoment } from '../../../src/page/site/figure/FigureDiagram.tsx';
import { showsDiagram, showsMesh } from '../../../src/content/guide/figureSteps.ts';
import type { MeshMoment } from '../../../src/page/site/figure/FigureMesh.tsx';
import type { RunAtMoment } from '../../../src/page/views/picture/cards/CardsMoment.ts';
import {
  NO_FOCUS,
  routineNodes,
  trafficOf,
} from '../../../src/page/views/picture/mesh/MeshSampler.ts';
import { queryAround } from '../../../src/page/views/picture/cards/messages/MessageFeed.ts';
import { readMesh } from '../../../src/page/views/picture/mesh/readMesh.ts';
import { LocalHost } from './LocalHost.ts';
import { readShownRun } from '../../../src/page/views/picture/cards/pictureState.ts';

export interface PlayedStep {
  readonly state: FigureState & { readonly lesson: LessonState };
  readonly facts: RunFacts;
  readonly model: CardsModel;
  /** If the step shows the mesh, it takes the place of the cards. */
  readonly mesh: MeshMoment | null;
  /** So does a diagram. */
  readonly diagram: DiagramMoment | null;
}

export interface PlayedFigure {
  readonly run: FigureRun;
  readonly steps: readonly PlayedStep[];
}

/** @param value the index of the setting's value; by default the one with which the figure opens */
export async function playFigure(
  figure: Figure,
  value?: number,
  host = new LocalHost(),
): Promise<PlayedFigure> {
  const run = new FigureRun(figure, host, STEPWISE);
  const steps: PlayedStep[] = [];
  await run.start(value);
  for (;;) {
    const { state, facts } = run;
    const moment = readShownRun(run.workspace.session);
    const { lesson, status } = state;
    if (status === 'failed' || !lesson || !facts || !moment)
      throw new Error(`the figure "${figure.name}" did not get past ${steps.length} steps`);
    const model = readCards(moment);
    const mesh = showsMesh(lesson.lesson, lesson.at) ? await readMeshMoment(run, moment) : null;
    const shown = shownAt(lesson.lesson, lesson.at);
    const diagram = showsDiagram(lesson.lesson, lesson.at)
      ? { summary: facts.summary, shown }
      : null;
    steps.push({ state: { ...state, lesson }, facts, model, mesh, diagram });
    if (status === 'over') return { run, steps };
    run.press();
    await run.until(() => run.state.status !== 'playing');
  }
}

async function readMeshMoment(run: FigureRun, moment: RunAtMoment): Promise<MeshMoment> {
  const model = readMesh(moment);
  if (model === null) throw new Error(`the figure "${run.figure.name}" has no mesh`);
  const { nowUs } = moment.summary;
  const query = queryAround({ nowUs, speed: 0, routineOf: routineNodes(model, NO_FOCUS) });
  const capture = await run.ask('messages.capture', query);
  return { model, messages: trafficOf(model, capture, nowUs, 0, NO_FOCUS).messages };
}
