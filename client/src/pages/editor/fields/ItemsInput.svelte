<script lang="ts">
  import type { Value } from '#shared/sim/operation.ts';
  import { visibleForm } from '#shared/simulate/lookalike-keys.ts';
  import { parseValue } from '../values.ts';
  import { t } from '../text/conditions/messages.ts';
  import TextInput from './TextInput.svelte';

  /** The items of a cart or a list, separated by commas. */
  type Props = { readonly items: readonly Value[]; readonly onchange: (items: Value[]) => void };
  let { items, onchange }: Props = $props();

  /** As typed, with its spaces and its trailing comma. */
  let typed = $state('');

  function parse(text: string): Value[] {
    return text
      .split(',')
      .map(visibleForm)
      .flatMap((item) => (item === '' ? [] : [parseValue(item)]));
  }
</script>

<TextInput
  label={t('labels.items')}
  value={parse(typed).join() === items.join() ? typed : items.join(', ')}
  onchange={(text) => {
    typed = text;
    onchange(parse(text));
  }}
/>
