package etcd

import (
	"bufio"
	"bytes"
	"encoding/json"
	"flag"
	"os"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"thuky/data/archive"
	"thuky/data/demo"
	"thuky/data/etcd/etcdtest"
	"thuky/data/fixture"
)

var update = flag.Bool("update", false, "write the golden file of the current key layout if it is missing")

// A keyValue is one line of the golden file.
type keyValue struct {
	Key   string `json:"key"`
	Value []byte `json:"value"`
}

// The keys that the first version wrote must remain readable.
func TestKeyLayout_Version1IsReadable(t *testing.T) {
	t.Parallel()
	const file = "testdata/form-1.jsonl"
	cluster := etcdtest.Start(t, 1)
	if _, err := os.Stat(file); *update && err != nil {
		writeGoldenKeys(t, cluster, file)
		return
	}
	lines := bufio.NewScanner(bytes.NewReader(fixture.Read(t, file)))
	lines.Buffer(nil, maxRequestSize)
	for lines.Scan() {
		var p keyValue
		fixture.Must(t, json.Unmarshal(lines.Bytes(), &p))
		_, err := cluster.Client().Put(t.Context(), p.Key, string(p.Value))
		fixture.Must(t, err)
	}
	x := openMachine(t, cluster.URL(), "here")
	events, err := x.Events(demo.ID)
	fixture.Must(t, err)
	if _, err := archive.Verify(demo.ID, events); err != nil || len(events) != 96 {
		t.Errorf("%d events, %v", len(events), err)
	}
	if all, err := x.Summaries(); err != nil || len(all) != 1 || all[0].Units != 13 || all[0].Organisation == "" {
		t.Errorf("the list has %+v, %v", all, err)
	}
	x.checkDraft(t, "7 x··")
	if rules, err := x.Setting("profiles"); err != nil || string(rules) != "[]" {
		t.Errorf("the setting is %q, %v", rules, err)
	}
}

func writeGoldenKeys(t *testing.T, cluster *etcdtest.Cluster, file string) {
	t.Helper()
	x := openMachine(t, cluster.URL(), "here")
	events, err := demo.Finished()
	fixture.Must(t, err)
	fixture.Must(t, x.Import(demo.ID, events))
	fixture.Must(t, x.SaveDraft(demo.ID, ballotDraftKey, []byte("7 x··")))
	fixture.Must(t, x.SaveSetting("profiles", []byte("[]")))
	all, err := cluster.Client().Get(t.Context(), keyPrefix, clientv3.WithPrefix())
	fixture.Must(t, err)
	var out bytes.Buffer
	for _, kv := range all.Kvs {
		fixture.Must(t, json.NewEncoder(&out).Encode(keyValue{string(kv.Key), kv.Value}))
	}
	fixture.Must(t, os.MkdirAll("testdata", 0o750))
	fixture.Write(t, file, out.Bytes())
}
