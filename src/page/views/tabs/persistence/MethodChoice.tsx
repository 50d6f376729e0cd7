import { useT } from '../../shared/language/useT.ts';
import {
  PERSISTENCE_METHODS,
  type PersistenceMethod,
  type PersistingProcess,
} from '../../../../model/protocol/DurabilityView.ts';
import { giveTogether } from '../../../store/actions.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { Segmented } from '../../../ui/Segmented.tsx';
import { useSession } from '../../../store/session/context.ts';

const DEFAULT_SAVE_RULES = '3600 1 300 100 60 10000';

/** Changes the configuration files too, because a restart would otherwise ignore a new AOF. */
export function MethodChoice({ process }: { readonly process: PersistingProcess }) {
  const session = useSession();
  const t = useT();
  if (!offers(useAllows(), 'setting.set'))
    return <span>{t('disk.methodIs', { method: t(`disk.method_${process.method}`) })}</span>;
  const choose = (method: PersistenceMethod): void => {
    const settings = Object.entries(settingsFor(method, process.hasSaveRules));
    void giveTogether(
      session,
      settings.map(([name, value]) => ({ type: 'setting.set', name, value })),
    );
  };
  return (
    <Segmented
      label={t('disk.methods')}
      options={PERSISTENCE_METHODS}
      value={process.method}
      nameOf={(method) => t(`disk.method_${method}`)}
      onChange={choose}
    />
  );
}

function settingsFor(
  method: PersistenceMethod,
  hasSaveRules: boolean,
): Readonly<Record<string, string>> {
  if (method === 'off') return { appendonly: 'no', save: '' };
  if (method !== 'snapshots') return { appendfsync: method, appendonly: 'yes' };
  return { appendonly: 'no', ...(!hasSaveRules && { save: DEFAULT_SAVE_RULES }) };
}
