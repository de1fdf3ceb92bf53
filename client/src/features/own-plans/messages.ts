import { defineMessages } from '#shared/text/define-messages.ts';

/** Whether a plan is saved in this browser, and why it could not be saved or opened. */
export const t = defineMessages({
  saved: 'Saved in this browser',
  notSaved: 'Not saved',
  'storage.full':
    'This plan is not saved, because the browser’s storage is full. Copy its link before you close this page.',
  'storage.blocked':
    'This plan is not saved, because the browser does not let this site store data. Copy its link before you close this page.',
  'storage.deleted': 'This plan was deleted in another tab. Save it again if you still want it.',
  'storage.unreadable':
    'Your changes are not saved, because another tab has stored this plan in a form that this page can’t read. Copy its link before you close this page.',
  'storage.damaged':
    'This browser’s copy of the plan is damaged. Open the plan’s link, if you have kept one.',
});
