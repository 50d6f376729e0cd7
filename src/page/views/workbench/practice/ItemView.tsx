import { useT } from '../../shared/language/useT.ts';
import type { Control, PracticeItem } from '../../../../content/lessons/runbooks/practiceItems.ts';
import { ENDED } from '../../../../model/protocol/Frame.ts';
import { giveInput, requestOrNotify } from '../../../store/actions.ts';
import { useFactsOf } from '../../../store/nodeFacts.ts';
import { showWorkbench } from '../../../store/layout.ts';
import { rememberShellLine, typeText } from '../../../store/terminal/terminalActions.ts';
import { activateTerminal } from '../../../store/terminal/terminals.ts';
import { Button } from '../../../ui/Button.tsx';
import { StepLines } from '../steps/StepLines.tsx';
import styles from './Practice.module.css';
import { Prose } from './Prose.tsx';
import { ReplyFields } from './ReplyFields.tsx';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

export function ItemView({ item }: { readonly item: PracticeItem }) {
  const session = useSession();
  if (item.kind === 'controls')
    return (
      <div className={styles.controls}>
        {item.controls.map((control) => (
          <ControlButton key={control.verb + control.name} control={control} />
        ))}
      </div>
    );
  if (item.kind !== 'line') return <Prose markdown={item.text} />;
  return (
    <div>
      <StepLines
        text={[item.text, ...item.expected].join('\n# ')}
        onRun={() => typeLine(session, item.text)}
      />
      <ReplyFields check={item} />
    </div>
  );
}

function ControlButton({ control: { verb, name, detail, input } }: { readonly control: Control }) {
  const session = useSession();
  const t = useT();
  const isStopped = ENDED.includes(useFactsOf('node' in input ? input.node : null)?.state);
  // The picture shows the effect of every other button.
  const wasEdited = useRun(
    ({ transport }) =>
      verb === 'configure' &&
      session.inputs.some((one) => one.input.type === input.type && one.atUs <= transport.nowUs),
  );
  const press = async (): Promise<void> => {
    if (input.type === 'terminal.type') return typeLine(session, input.text);
    if (await giveInput(session, input)) await requestOrNotify(session, 'transport.play', null);
  };
  // A restart would kill a running server.
  const whyNot =
    input.type === 'node.restart' && !isStopped ? t('practice.isRunning', { name }) : null;
  return (
    <>
      <Button whyNot={whyNot} onClick={() => void press()}>
        {t(`practice.${verb}`, { name, detail })}
      </Button>
      {verb === 'stop' && isStopped && <span>{t('practice.isStopped', { name })}</span>}
      {wasEdited && <span>{t('practice.wasEdited')}</span>}
    </>
  );
}

/** Only Terminal 1 has the runbook's variables, so a line waits there while another one runs. */
function typeLine(session: RunSession, text: string): void {
  showWorkbench(session, 'terminal');
  activateTerminal(session, 1);
  rememberShellLine(session, text);
  void typeText(session, 1, text);
}
