import { useState } from 'react';
import { useStore } from 'zustand';
import { encodingQuestionStore } from '../../../files/project/encodingQuestion.ts';
import {
  createNameDecoder,
  NAME_ENCODINGS,
  suggestEncoding,
  type NameEncoding,
} from '../../../files/project/nameEncodings.ts';
import { Button } from '../../../ui/Button.tsx';
import { Modal } from '../../../ui/Modal.tsx';
import { useT } from '../../shared/language/useT.ts';
import styles from './EncodingDialog.module.css';

const SHOWN_NAMES_MAX = 8;

/** Lets the user choose the encoding of an archive's names, and shows the names that result. */
export function EncodingDialog() {
  const t = useT();
  const question = useStore(encodingQuestionStore);
  const [encoding, setEncoding] = useState(() => suggestEncoding(navigator.languages));
  if (question === null) return null;
  const { archive, names, answer } = question;
  return (
    <Modal
      open
      onClose={() => answer(null)}
      title={t('archive.title')}
      intro={t('archive.intro', { archive })}
      closeLabel={t('app.close')}
      width={440}
    >
      <label className={styles.choice}>
        {t('archive.encoding')}
        <select
          value={encoding}
          onChange={({ target }) => setEncoding(target.value as NameEncoding)}
        >
          {NAME_ENCODINGS.map((one) => (
            <option key={one} value={one}>
              {t(`archive.${one}`)}
            </option>
          ))}
        </select>
      </label>
      <output className={styles.names}>
        {names.slice(0, SHOWN_NAMES_MAX).map(createNameDecoder(encoding)).join('\n')}
      </output>
      <Button look="strong" data-autofocus onClick={() => answer(encoding)}>
        {t('archive.open')}
      </Button>
    </Modal>
  );
}
