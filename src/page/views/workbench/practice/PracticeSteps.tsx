import { Info, Undo2 } from 'lucide-react';
import { useMemo, useState, type MouseEvent } from 'react';
import { useT, type T } from '../../shared/language/useT.ts';
import { addressIn } from '../../../../content/lessons/runbooks/deployments.ts';
import type { RunbookBlock } from '../../../../content/lessons/runbooks/parseRunbookPage.ts';
import {
  practiceItems,
  type Practice,
} from '../../../../content/lessons/runbooks/practiceItems.ts';
import { SITUATIONS } from '../../../../content/lessons/runbooks/situations.ts';
import { writeVariables } from '../../../../content/lessons/runbooks/writeVariables.ts';
import type { PracticeName } from '../../../../model/protocol/practices.ts';
import { serverOfRun } from '../../../store/chosenServer.ts';
import { recallText, remember } from '../../../store/remembered.ts';
import type { RunState } from '../../../store/run.ts';
import { suggestedUpgrade } from '../../../store/upgradeOptions.ts';
import { Button } from '../../../ui/Button.tsx';
import { useLanguage } from '../../shared/labels/useLocalized.ts';
import { StepPanel } from '../steps/StepPanel.tsx';
import { ItemView } from './ItemView.tsx';
import { runbookPages } from './runbookPages.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** Shows a runbook one step at a time. The steps keep the numbers that they have in the guide. */
export function PracticeSteps({ name }: { readonly name: PracticeName }) {
  const session = useSession();
  const t = useT();
  const language = useLanguage();
  const setup = useRun((run) => run.setup);
  const typed = useRun((run) => typedSoFar(session, run));
  const [shown, show] = useShownStep();
  const steps = useMemo(() => {
    if (setup === null) return [];
    const upgradeTo = suggestedUpgrade(serverOfRun({ setup }), []);
    const readPage = runbookPages(language);
    const practice = { situation: SITUATIONS[name], setup, readPage, upgradeTo, typed };
    return listSteps(practice, t);
  }, [name, setup, language, typed, t]);
  const showNext = ({ currentTarget }: MouseEvent): void => {
    // The button disappears with its step.
    currentTarget.closest('section')?.querySelector<HTMLElement>('[aria-live]')?.focus();
    show(shown + 1);
  };
  const next = (
    <Button look="strong" onClick={showNext}>
      {t('practice.next')}
    </Button>
  );
  return (
    <StepPanel
      title={runbookPages(language)(SITUATIONS[name].runbook).intro.title}
      steps={steps}
      shown={shown}
      onShow={show}
      buttons={shown === 0 && next}
    >
      {steps[shown]?.items.map((item, at) => (
        <ItemView key={at} item={item} />
      ))}
      {shown > 0 && shown < steps.length - 2 && <p>{next}</p>}
    </StepPanel>
  );
}

function listSteps(practice: Practice, t: T) {
  const { situation, readPage, setup } = practice;
  const { intro, before, steps, abort } = readPage(situation.runbook);
  const [first, last] = situation.steps ?? [1, steps.length];
  const variables = writeVariables(situation, readPage, (node) => addressIn(setup, node));
  const opening: readonly RunbookBlock[] = [
    ...intro.blocks.slice(0, 1),
    paragraph(t('practice.usage')),
    paragraph(`**${before.title}**`),
    ...before.blocks.filter(({ kind }) => kind === 'text'),
    { kind: 'line', text: variables, expected: [] },
  ];
  const numbered = steps.map((blocks, at) => ({
    mark: at + 1,
    title: t('steps.open', { number: at + 1 }),
    items: practiceItems(practice, blocks, at + 1),
  }));
  const aborting = [paragraph(`**${abort.title}**`), ...abort.blocks];
  return [
    { mark: <Info size="1.1em" aria-hidden />, title: before.title, items: opening },
    ...numbered.slice(first - 1, last),
    {
      mark: <Undo2 size="1.1em" aria-hidden />,
      title: abort.title,
      items: practiceItems(practice, aborting),
    },
  ];
}

function paragraph(text: string): RunbookBlock {
  return { kind: 'text', text, expected: [] };
}

function typedSoFar(session: RunSession, { transport }: RunState): string {
  return session.inputs
    .flatMap(({ atUs, input }) =>
      input.type === 'terminal.type' && atUs <= transport.nowUs ? input.text : [],
    )
    .join('\n');
}

/** The latest run keeps its step when the workbench is closed or the page is reloaded. */
function useShownStep(): readonly [number, (step: number) => void] {
  const visitId = useRun((run) => run.visitId);
  const [position, setPosition] = useState(() => recallText('practiceStep', ''));
  const show = (step: number): void => {
    remember('practiceStep', `${visitId} ${step}`);
    setPosition(`${visitId} ${step}`);
  };
  const [id, step] = position.split(' ');
  return [id === visitId ? Number(step) : 0, show];
}
