// Starts the shared Web Workers while the page's own code is still loading. A worker cannot start while the main thread
// is busy, so one that is created with the first plan would wait until that plan has rendered.

import {workers} from "../workers.js";

workers.forecast.preload();
workers.offers.preload();
