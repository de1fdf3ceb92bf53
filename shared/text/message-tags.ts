import type { MessagePart } from './message-types.ts';

// Tags become Unicode noncharacters before a message is compiled, so that a value containing `<b>` stays text.
const BOLD = '\uFDD0';
const NAME = '\uFDD1';
const MARKS = /([\uFDD0\uFDD1])/g;

export function encodeTags(source: string): string {
  return source.replace(/<\/?b>/g, BOLD).replace(/<\/?name>/g, NAME);
}

export function stripTags(text: string): string {
  return text.replace(MARKS, '');
}

export function splitAtTags(message: string): MessagePart[] {
  const parts: MessagePart[] = [];
  let isBold = false;
  let isName = false;
  for (const text of message.split(MARKS)) {
    if (text === BOLD) isBold = !isBold;
    else if (text === NAME) isName = !isName;
    else if (text !== '') parts.push({ text, isBold, isName });
  }
  return parts;
}
