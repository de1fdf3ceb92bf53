export { connectionRefusalText as refusalText } from './refusals/refusal-text.ts';
