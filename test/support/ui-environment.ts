import { runInContext } from 'node:vm';
import { builtinEnvironments, type Environment } from 'vitest/runtime';

const happyDom = builtinEnvironments['happy-dom'];

/** A test cannot replace these with `vi.stubGlobal`, so the list has nothing that fake timers replace. */
const BUILT_INS =
  'Array, Boolean, Error, JSON, Map, Math, Number, Object, Promise, Proxy, Reflect, Set, String, Symbol, WeakMap';

/**
 * happy-dom with fast built-ins. In a VM context, every read of a global calls into Node.js, which makes simulations
 * several times slower. Top-level constants hide the globals and are read directly.
 */
export default {
  ...happyDom,
  async setupVM(options) {
    const vm = await happyDom.setupVM(options);
    runInContext(`const { ${BUILT_INS} } = globalThis;`, vm.getVmContext());
    return vm;
  },
} satisfies Environment;
