import { useShallow } from 'zustand/react/shallow';
import { findClientAddresses } from '../../../model/formats/runs/findClientAddresses.ts';
import { useT } from '../shared/language/useT.ts';
import { giveInput } from '../../store/actions.ts';
import { typeText } from '../../store/terminal/terminalActions.ts';
import { findView, useTerminals } from '../../store/terminal/terminals.ts';
import { Button } from '../../ui/Button.tsx';
import { useRun, useSession } from '../../store/session/context.ts';
import styles from './Workbench.module.css';

/** Configures the simulated clients when an operation's script asks for that. */
export function ManualStep({ terminal }: { readonly terminal: number }) {
  const session = useSession();
  const t = useT();
  const view = useTerminals(() => findView(session, terminal));
  const nodes = useRun(useShallow((run) => findClientAddresses(view, run.summary?.nodes ?? [])));
  if (nodes.length === 0) return null;
  const configure = async (): Promise<void> => {
    if (await giveInput(session, { type: 'clients.point', nodes }))
      await typeText(session, terminal, '');
  };
  return (
    <Button look="strong" className={styles.manualStep} onClick={() => void configure()}>
      {t('workbench.configureClients')}
    </Button>
  );
}
