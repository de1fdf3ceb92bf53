<script lang="ts">
  /** It has no `accept`: phones grey out files whose type they do not know, and the content is checked anyway. */
  type Props = {
    readonly label: string;
    readonly multiple?: boolean;
    readonly onchoose: (files: readonly File[]) => void;
  };
  let { label, multiple = false, onchoose }: Props = $props();

  function choose(input: HTMLInputElement): void {
    onchoose([...(input.files ?? [])]);
    // Otherwise choosing the same file again would do nothing.
    input.value = '';
  }
</script>

<label>
  <input class="unseen" type="file" {multiple} onchange={(event) => choose(event.currentTarget)} />
  <span class="centered text-strong">{label}</span>
</label>

<style>
  span {
    min-height: var(--target);
    padding: 0 var(--space-5);
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    cursor: pointer;
  }
  input:focus-visible + span {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
</style>
