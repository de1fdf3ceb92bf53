import { defineMessages } from '#shared/text/define-messages.ts';

/** The questions of an interview. */
export const t = defineMessages({
  interview: 'Interview questions',
  interviewLead: 'What you may be asked about distributed systems, with good answers.',
  interviewClass: 'Where class {code} has tried it, its own run is the evidence.',
  answer: 'A good answer',
  evidence: 'What happened in this class',
  notTried: 'This class has not tried it yet.',
});
