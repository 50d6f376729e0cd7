import { useT } from '../../shared/language/useT.ts';
import type { MachineInput } from '../../../../model/protocol/terminal/TerminalInput.ts';
import { listLabMachines } from '../../../store/lab/labMachines.ts';
import { requestInputFocus } from '../../../store/terminal/inputFocus.ts';
import { changeMachine } from '../../../store/terminal/machineActions.ts';
import { Button } from '../../../ui/Button.tsx';
import { DropItem, DropMenu } from '../../../ui/DropMenu.tsx';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';
import styles from '../files/Files.module.css';

/** Asks which machine has an unknown address. */
export function AddressQuestion() {
  const session = useSession();
  const t = useT();
  const summary = useRun((run) => (run.summary?.lab?.question ? run.summary : null));
  const lab = summary?.lab;
  if (!lab?.question) return null;
  const { ip, machine, suggestion } = lab.question;
  const others = listLabMachines(summary).filter(({ number }) => number !== machine);
  const assignTo = (at: number) => () =>
    answer(session, { type: 'machine.address', machine: at, ip });
  return (
    <div className={styles.row} role="alert">
      <strong className={styles.wholeLine}>{t('workbench.question', { ip })}</strong>
      <Button look={suggestion === 'thisMachine' ? 'strong' : 'plain'} onClick={assignTo(machine)}>
        {t('workbench.thisMachine', { name: lab.machines[machine]?.name })}
      </Button>
      <Button
        look={suggestion === 'newMachine' ? 'strong' : 'plain'}
        onClick={() => answer(session, { type: 'machine.add', ip })}
      >
        {t('workbench.newMachine')}
      </Button>
      {others.length > 0 && (
        <DropMenu look="plain" trigger={t('workbench.otherMachine')}>
          {others.map(({ name, number }) => (
            <DropItem key={number} onSelect={assignTo(number)}>
              {name}
            </DropItem>
          ))}
        </DropMenu>
      )}
      <Button look="quiet" onClick={() => answer(session, { type: 'machine.ignore', ip })}>
        {t('workbench.noMachine')}
      </Button>
    </div>
  );
}

function answer(session: RunSession, input: MachineInput): void {
  void changeMachine(session, input);
  requestInputFocus();
}
