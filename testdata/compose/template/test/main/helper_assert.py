"""Writes the records of Antithesis's fallback SDK. With the published SDK: from antithesis.assertions import always"""
import json, os

def always(condition, message, details):
    record = dict(assert_type="always", display_type="Always", id=message, message=message, must_hit=True, hit=True,
                  condition=condition, details=details)
    with open(os.environ["ANTITHESIS_OUTPUT_DIR"] + "/sdk.jsonl", "a") as output:
        output.write(json.dumps({"antithesis_assert": record}) + "\n")
