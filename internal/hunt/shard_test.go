package hunt

import (
	"slices"
	"testing"
)

func TestShardsTogetherRunEachSeedOnce(t *testing.T) {
	for _, from := range []uint64{0, 1, 5} {
		var ran []uint64
		for k := range uint64(3) {
			shard := Shard{k + 1, 3}
			l := Loop[uint64]{From: shard.First(from), To: from + 9, Step: shard.Step(), Workers: 2}
			l.Worker = func() func(uint64) (uint64, error) { return func(seed uint64) (uint64, error) { return seed, nil } }
			l.Enter = func(seed, _ uint64) bool {
				ran = append(ran, seed)
				return shard.Has(seed)
			}
			if err := l.Run(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		slices.Sort(ran)
		if len(ran) != 10 || len(slices.Compact(ran)) != 10 || ran[0] != from || ran[9] != from+9 {
			t.Errorf("from seed %d, the shards have run %v", from, ran)
		}
	}
}

func TestAShardIsKOfN(t *testing.T) {
	for text, valid := range map[string]bool{"1/1": true, " 2/4": true, "0/4": false, "5/4": false, "2": false, "2/4/8": false, "-1/4": false, "1/99999": false} {
		if err := new(Shard).Set(text); (err == nil) != valid {
			t.Errorf("%q: got the error %v", text, err)
		}
	}
}

func TestTheSeedsOfShardsAreNamedAsRanges(t *testing.T) {
	odd, even := ShardRun{Shard: Shard{1, 2}, From: 1, Ran: 5}, ShardRun{Shard: Shard{2, 2}, From: 2, Ran: 2}
	for want, runs := range map[string]ShardRuns{
		"1-5, 7, 9":                      {odd, even},
		"2, 4":                           {even},
		"1, 3, 5, 7, 9, 11 and 494 more": {{Shard: Shard{1, 2}, From: 1, Ran: 500}},
	} {
		if got := runs.Seeds(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
