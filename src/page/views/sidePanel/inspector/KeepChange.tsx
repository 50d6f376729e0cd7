import { isShareable } from '../../../../model/formats/setup/sharedSettings.ts';
import { useT } from '../../shared/language/useT.ts';
import { giveInput } from '../../../store/actions.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { typeAt } from '../../../store/console/submitConsoleLine.ts';
import { Button } from '../../../ui/Button.tsx';
import { useSession } from '../../../store/session/context.ts';
import styles from './RowsTab.module.css';

export interface ConfigChange {
  readonly node: number;
  readonly name: string;
  readonly value: string;
}

interface KeepChangeProps {
  readonly change: ConfigChange;
  readonly onEnd: () => void;
}

const REWRITE = 'CONFIG REWRITE';

/** Offers to make a CONFIG SET permanent, on its node or on all nodes. */
export function KeepChange({ change: { node, name, value }, onEnd }: KeepChangeProps) {
  const session = useSession();
  const t = useT();
  const allows = useAllows();
  return (
    <div className={styles.keep}>
      <output>{t('inspector.untilRestart', { name })}</output>
      {offers(allows, REWRITE) && (
        <Button onClick={() => void typeAt(session, node, REWRITE).then(onEnd)}>
          {t('inspector.rewrite')}
        </Button>
      )}
      {allows === undefined && isShareable(name) && (
        <Button
          onClick={() => void giveInput(session, { type: 'setting.set', name, value }).then(onEnd)}
        >
          {t('settings.useEverywhere')}
        </Button>
      )}
    </div>
  );
}
