import { useState, type ReactNode } from 'react';
import type { MaskingRule } from '../../../store/maskingRules.ts';
import { warnOfSecrets } from '../../../store/warnOfSecrets.ts';
import { Button } from '../../../ui/Button.tsx';
import { Modal } from '../../../ui/Modal.tsx';
import { useT } from '../language/useT.ts';
import { PasswordChoice } from './PasswordChoice.tsx';
import { usePasswords } from './usePasswords.ts';

interface Export<Data> {
  readonly start: (data: Data) => void;
  readonly dialog: ReactNode;
}

/**
 * An export that has only a button. Data without a password is exported at once, and any other data
 * from a dialog that has the choice of passwords.
 */
export function useExport<Data>(
  rule: MaskingRule<Data>,
  label: string,
  perform: (data: Data) => unknown,
): Export<Data> {
  const [pending, setPending] = useState<Data | null>(null);
  const close = (): void => setPending(null);
  return {
    start(data) {
      if (rule.mask(data).data !== data) return setPending(data);
      void perform(data);
      warnOfSecrets(data);
    },
    dialog: pending !== null && (
      <ExportDialog data={pending} {...{ rule, label, perform, close }} />
    ),
  };
}

interface ExportDialogProps<Data> {
  readonly data: Data;
  readonly rule: MaskingRule<Data>;
  readonly label: string;
  readonly perform: (data: Data) => unknown;
  readonly close: () => void;
}

function ExportDialog<Data>({
  data,
  rule,
  label,
  perform,
  close,
}: ExportDialogProps<Data>): ReactNode {
  const t = useT();
  const passwords = usePasswords(data, rule);
  const { shared } = passwords;
  const confirm = (): void => {
    if (shared !== null) void perform(shared);
    close();
  };
  return (
    <Modal
      open
      onClose={close}
      title={t('passwords.title')}
      closeLabel={t('app.close')}
      width={440}
    >
      <PasswordChoice passwords={passwords} />
      <Button look="strong" disabled={shared === null} onClick={confirm}>
        {label}
      </Button>
    </Modal>
  );
}
