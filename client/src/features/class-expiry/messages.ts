import { defineMessages } from '#shared/text/define-messages.ts';

/** When a class expires, and keeping it longer. */
export const t = defineMessages({
  expires: 'Unless you teach it again, this class and its marks will be deleted on {date}.',
  'expires.named': '<name>{name}</name> and its marks will be deleted on {date}.',
  fixed: 'This server can’t keep it longer unless you teach it again. Export its marks before then.',
  'fixed.ended': 'This server can’t keep it longer. Export its marks before then.',
  marks: 'Export the marks',
  until: 'Keep it until',
  keep: 'Keep longer',
  kept: 'It is now kept until {date}.',
  'kept.untilDeleted': 'This class is kept until you delete it.',
});
