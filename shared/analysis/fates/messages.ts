import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  kept: '{request} {confirmed, select, true {was} other {got no confirmation, but took effect. It was}} kept.',
  replaced:
    '{request} {confirmed, select, true {was} other {got no confirmation, but took effect. It was}} replaced by {other}{otherConfirmed, select, true {} other {, which had got no confirmation}}.',
  conflicting:
    '{request} {confirmed, select, true {is} other {got no confirmation, but took effect. It is}} stored, but so is a conflicting version{hasNode, select, true { from {node}} other {}}.',
  lost: '{request} was confirmed, then lost. No copy has it.',
  lostInMerge: '{request} was confirmed, then lost. The merge undid it.',
  lostToWrite: '{request} was confirmed, then lost. The copies kept the version of {other} instead.',
  notApplied: '{request} was not applied.',
  unknown:
    'We can’t tell {confirmed, select, true {what became of {request}} other {whether {request} took effect}}.',
  anotherWrite: 'another write',
  writeFrom: '{request} from {node}',
});
