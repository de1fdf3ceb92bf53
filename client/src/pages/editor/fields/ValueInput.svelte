<script lang="ts">
  import type { Value } from '#shared/sim/operation.ts';
  import { parseValue } from '../values.ts';
  import ExactInput from './ExactInput.svelte';

  /** A stored value. An empty field is reported as undefined. */
  type Props = {
    readonly label: string;
    readonly value: Value | undefined;
    readonly onchange: (value: Value | undefined) => void;
    readonly placeholder?: string;
  };
  let { label, value, onchange, placeholder }: Props = $props();
</script>

<ExactInput
  {label}
  {placeholder}
  width={6}
  value={String(value ?? '')}
  onchange={(text) => onchange(text === '' ? undefined : parseValue(text))}
/>
