/** Lessons, their editor, challenges and the figures of the guide. */
import { expect, type Locator } from '@playwright/test';
import { t } from '../strings.ts';
import { byExactName, byRole, bySelector, byTestId } from './controls.ts';

export const lessonBarOf = byRole('region', /^(Lesson|课程)$/);
export const stepTextOf = byTestId('step-text');
export const previousButton = byExactName('button', 'Back');
export const nextLessonButton = byRole('button', 'Next lesson');
export const toLessonButton = byRole('button', t('lesson.toLesson'));
export const showOfHandsButton = byRole('button', 'Show of hands');
export const qrButton = byRole('button', t('lesson.qrShow'));
export const qrCodeOf = byRole('img', t('lesson.qr'));
export const editorStepsOf = bySelector('[data-steps] li > button');
export const challengeOf = byTestId('challenge');
export const testChallengeButton = byExactName('button', t('challenge.test_break'));
export const figureActionOf = bySelector('.action');

export const figureCaptionOf = bySelector('.caption > [aria-live]');

/** Scrolls to a figure, and waits until its simulation has replaced its still picture. */
export async function loadFigure(figure: Locator): Promise<void> {
  await figure.scrollIntoViewIfNeeded();
  await expect(figureActionOf(figure)).toBeEnabled();
}
