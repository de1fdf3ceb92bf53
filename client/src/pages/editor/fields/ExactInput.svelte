<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { visibleForm } from '#shared/simulate/lookalike-keys.ts';
  import TextInput from './TextInput.svelte';

  /** Text that is compared with other text, such as a key or a value. What cannot be seen is left out. */
  let { value = '', onchange, ...rest }: ComponentProps<typeof TextInput> = $props();

  /** As typed, so that a space can be followed by another word. */
  let typed = $state<string | null>(null);
</script>

<TextInput
  {...rest}
  value={typed !== null && visibleForm(typed) === value ? typed : value}
  onchange={(text) => {
    typed = text;
    onchange(visibleForm(text));
  }}
  onblur={() => (typed = null)}
/>
