// Exports the price books in data/, loaded once per test file.

import {cloudProviders} from "../../src/lib/inputs/catalog/price-books.js";
import {priceBook} from "./library.js";

export const onprem = await priceBook("onprem");
export const aws = await priceBook("aws");
export const gcp = await priceBook("gcp");
export const azure = await priceBook("azure");
export const clouds = await Promise.all(cloudProviders.map(priceBook));
