import { useT } from '../../shared/language/useT.ts';
import { listLabMachines, machineAround } from '../../../store/lab/labMachines.ts';
import { MACHINES_MAX } from '../../../../model/protocol/terminal/terminalLimits.ts';
import { runFault } from '../../../store/runFault.ts';
import { INPUT_ID } from '../../../store/terminal/inputFocus.ts';
import { addMachine, changeMachine, showMachine } from '../../../store/terminal/machineActions.ts';
import { activeMachine, useTerminals } from '../../../store/terminal/terminals.ts';
import { DropItem, DropMenu, DropRule } from '../../../ui/DropMenu.tsx';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** Names the active terminal's machine or container, and leads to the machines. Only a lab has it. */
export function MachineMenu() {
  const session = useSession();
  const t = useT();
  const active = useTerminals(() => activeMachine(session));
  const name = useRun(({ summary }) => summary?.lab?.machines[active]?.name);
  if (name === undefined) return null;
  return (
    <DropMenu
      look="quiet"
      label={t('workbench.machine', { name })}
      head={t('workbench.machines')}
      trigger={name}
      hasChevron
    >
      <MachineItems active={active} />
    </DropMenu>
  );
}

function MachineItems({ active }: { readonly active: number }) {
  const session = useSession();
  const t = useT();
  const summary = useRun((run) => run.summary);
  const machines = listLabMachines(summary);
  const machine = machineAround(summary, active);
  const { name = '', state, nodes = [] } = machines.find((one) => one.number === machine) ?? {};
  const allows = useAllows();
  const canIsolate =
    offers(allows, 'link.cut') &&
    nodes.length > 0 &&
    machines.filter((one) => one.nodes.length > 0).length > 1;
  const actions =
    state === 'up' ? (['reboot', 'off'] as const) : state === 'off' ? (['on'] as const) : [];
  return (
    <>
      {machines.map((one) => (
        <DropItem
          key={one.name}
          isChosen={one.number === active}
          note={one.addresses[0] ?? '127.0.0.1'}
          {...(one.state !== 'up' && { description: t(`workbench.state_${one.state}`) })}
          leadsTo={INPUT_ID}
          onSelect={() => showMachine(session, one.number)}
        >
          {one.name}
        </DropItem>
      ))}
      <DropRule />
      {machines.length < MACHINES_MAX && (
        <DropItem
          leadsTo={INPUT_ID}
          onSelect={() => void addMachine(session, summary?.lab?.machines.length ?? 0)}
        >
          {t('workbench.addMachine')}
        </DropItem>
      )}
      {canIsolate && (
        <DropItem leadsTo={INPUT_ID} onSelect={() => void runFault(session, 'isolate', nodes)}>
          {t('workbench.isolate', { name })}
        </DropItem>
      )}
      {actions.map((action) => (
        <DropItem
          key={action}
          leadsTo={INPUT_ID}
          onSelect={() => void changeMachine(session, { type: 'machine.power', machine, action })}
        >
          {t(`workbench.power_${action}`, { name })}
        </DropItem>
      ))}
    </>
  );
}
