export const PRODUCT_NAME = 'Quorum Call';
