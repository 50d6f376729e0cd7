/** An assignment, a student's result and the class table. */
import { like, t } from '../strings.ts';
import { byRole, byTestId } from './controls.ts';

export const handInOf = byTestId('hand-in');
export const classTableOf = byTestId('class-table');
export const studentNameField = byRole('textbox', t('handIn.name'));
export const assignmentLinkField = byRole('textbox', t('homework.link'));
export const startHomeworkButton = byRole('button', like('homework.start'));
export const toAssignmentButton = byRole('button', t('handIn.toAssignment'));
