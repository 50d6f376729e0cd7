/** Steps through a figure without drawing it, as a reader would, and keeps each of its steps. */
import type { LessonState } from '../../../content/lessons/LessonState.ts';
import type { RunFacts } from '../../../model/protocol/claims/RunFacts.ts';
import type { FigureRun, FigureState } from './FigureRun.ts';
import type { CardsModel } from '../../views/picture/cards/CardsModel.ts';
import { readCards } from '../../views/picture/cards/readCards.ts';
import { shownAt } from '../../../model/formats/lessons/stepParts.ts';
import type { DiagramMoment } from './FigureDiagram.tsx';
import { showsDiagram, showsMesh } from '../../../content/guide/figureSteps.ts';
import type { MeshMoment } from './FigureMesh.tsx';
import type { RunAtMoment } from '../../views/picture/cards/CardsMoment.ts';
import { NO_FOCUS, routineNodes, trafficOf } from '../../views/picture/mesh/MeshSampler.ts';
import { queryAround } from '../../views/picture/cards/messages/MessageFeed.ts';
import { readMesh } from '../../views/picture/mesh/readMesh.ts';
import { readShownRun } from '../../views/picture/cards/pictureState.ts';

export interface PlayedStep {
  readonly state: FigureState & { readonly lesson: LessonState };
  readonly facts: RunFacts;
  readonly model: CardsModel;
  /** If the step shows the mesh, it takes the place of the cards. */
  readonly mesh: MeshMoment | null;
  /** So does a diagram. */
  readonly diagram: DiagramMoment | null;
}

/**
 * @param run its pace must be stepwise
 * @param value the index of the setting's value; by default the one with which the figure opens
 */
export async function playSteps(run: FigureRun, value?: number): Promise<readonly PlayedStep[]> {
  const steps: PlayedStep[] = [];
  await run.start(value);
  for (;;) {
    const { state, facts } = run;
    const moment = readShownRun(run.workspace.session);
    const { lesson, status } = state;
    if (status === 'failed' || !lesson || !facts || !moment)
      throw new Error(`the figure "${run.figure.name}" did not get past ${steps.length} steps`);
    const model = readCards(moment);
    const mesh = showsMesh(lesson.lesson, lesson.at) ? await readMeshMoment(run, moment) : null;
    const shown = shownAt(lesson.lesson, lesson.at);
    const diagram = showsDiagram(lesson.lesson, lesson.at)
      ? { summary: facts.summary, shown }
      : null;
    steps.push({ state: { ...state, lesson }, facts, model, mesh, diagram });
    if (status === 'over') return steps;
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
