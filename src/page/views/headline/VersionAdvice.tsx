import { useState } from 'react';
import type { VersionWarning } from '../../../analysis/runs/headline/versionWarnings.ts';
import { useT } from '../shared/language/useT.ts';
import {
  describeVersionFix,
  describeVersionWarning,
} from '../../../text/sentences/headline/versionWords.ts';
import { Modal } from '../../ui/Modal.tsx';
import { Action } from './Action.ts';
import { currentCast } from './cast.ts';
import { useSession } from '../../store/session/context.ts';

/** A button that shows the advice for a problem of mixed server versions. */
export function VersionAdvice({ warning }: { readonly warning: VersionWarning }) {
  const session = useSession();
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  const cast = currentCast(session);
  return (
    <>
      <Action rank="explanation" label={t('headline.advice')} onSelect={() => setOpen(true)} />
      <Modal
        open={isOpen}
        onClose={() => setOpen(false)}
        title={t('headline.advice')}
        intro={describeVersionWarning(warning, cast, t)}
        closeLabel={t('diagnosis.close')}
      >
        <p>{describeVersionFix(warning, cast, t)}</p>
      </Modal>
    </>
  );
}
