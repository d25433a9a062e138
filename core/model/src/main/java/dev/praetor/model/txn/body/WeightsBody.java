package dev.praetor.model.txn.body;

import dev.praetor.model.wire.GoStruct;

/** DNS weights in the request body. */
@GoStruct("api.AgentWeights")
record WeightsBody(int passing, int warning) {}
