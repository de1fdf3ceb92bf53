import '#shared/base/array-copies.ts';
import { orderTaker, type Order } from './orders.ts';

const carryOut = orderTaker((report) => self.postMessage(report));

self.addEventListener('message', ({ data }: MessageEvent<Order>) => void carryOut(data));
