// Package types checks every request type and config entry of Consul's Go client against an agent. It finds the types and
// their fields by reflection, so a new release of the client shows its own gaps. ../run copies it into the client's module.
//
// For each type, the test writes the zero value and the valid examples of examples.json, and reads them back. A field that no
// example sets is filled with a sample value, in one example after the other, until a write returns it. A field that is never
// returned must be listed in gaps.txt.
package types

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"testing"

	"github.com/hashicorp/consul/api"
)

var undecodable = regexp.MustCompile(`invalid config key|unknown field|(?i)decod(e|ing) fail|error\(s\) decoding`)

func TestEveryTypeRoundTrips(t *testing.T) {
	cluster := startCluster(t)
	known := readGaps(t)
	examples := map[string][]json.RawMessage{}
	if err := json.Unmarshal([]byte(os.Expand(readFile(t, "examples.json"), cluster.variable)), &examples); err != nil {
		t.Fatal(err)
	}
	subjects := cluster.requests()
	for _, kind := range entryKinds(t) {
		subjects = append(subjects, cluster.entry(kind))
	}

	missing := requestTypes()
	for _, subject := range subjects {
		name := reflect.TypeOf(subject.zero()).Elem().Name()
		delete(missing, name)
		t.Run(name, func(t *testing.T) { check(t, name, subject, examples[name], known) })
	}
	for _, name := range slices.Sorted(maps.Keys(missing)) {
		if !known.allow(name, untested, nil) {
			t.Errorf("the client takes a %s, which requests_test.go does not write", name)
		}
	}
	for _, line := range known {
		if !line.used {
			t.Errorf("no longer a gap, so remove it from gaps.txt: %s %s", line.outcome, line.pattern)
		}
	}
}

func check(t *testing.T, name string, subject subject, texts []json.RawMessage, known gaps) {
	// An agent may find the zero value invalid, but must know all its keys.
	if _, err := subject.roundTrip(subject.zero()); err != nil {
		if known.allow(name, rejected, err) {
			return
		}
		if undecodable.MatchString(err.Error()) {
			t.Errorf("zero value: %v", err)
		}
	}

	example := func(i int) any {
		value := subject.zero()
		if err := json.Unmarshal(texts[i], value); err != nil {
			t.Fatalf("example %d: %v", i, err)
		}
		return value
	}
	if len(texts) == 0 {
		t.Fatal("examples.json has no example")
	}
	fields := fieldsOf(reflect.TypeOf(example(0)).Elem())
	inExamples := map[string]bool{}
	for i := range texts {
		read, err := subject.roundTrip(example(i))
		if err != nil {
			t.Fatalf("example %d: %v", i, err)
		}
		for _, f := range fields {
			if len(valuesOf(reflect.ValueOf(example(i)), f)) > 0 {
				inExamples[f.String()] = true
				if !returns(example(i), read, f) && !known.allow(name+"."+f.String(), unread, nil) {
					t.Errorf("unread %s.%s: example %d was read as %v", name, f, i, valuesOf(reflect.ValueOf(read), f))
				}
			}
		}
	}

	for _, f := range fields {
		if inExamples[f.String()] {
			continue
		}
		outcome, err := probe(subject, f, len(texts), example)
		if outcome != "" && !known.allow(name+"."+f.String(), outcome, err) {
			t.Errorf("%s %s.%s: %.200q", outcome, name, f, fmt.Sprint(err))
		}
	}
}

// probe fills a field in each example, and returns an empty outcome as soon as one write returns its value. A field counts as
// rejected, with all the errors, only if no write accepts it.
func probe(subject subject, f field, examples int, example func(int) any) (string, error) {
	var failures []error
	for i := range examples {
		value := example(i)
		fill(reflect.ValueOf(value), f)
		read, err := subject.roundTrip(value)
		if err == nil && returns(value, read, f) {
			return "", nil
		}
		failures = append(failures, err)
	}
	if slices.Contains(failures, nil) {
		return unread, nil
	}
	return rejected, errors.Join(failures...)
}

// returns reports whether every value that was written to a field was read back. The agent may have added defaults.
func returns(written, read any, f field) bool {
	values := valuesOf(reflect.ValueOf(read), f)
	for position, value := range valuesOf(reflect.ValueOf(written), f) {
		if !reflect.DeepEqual(values[position], value) {
			return false
		}
	}
	return true
}

// requestTypes returns the names of the structs that the methods of the client and its endpoints take.
func requestTypes() map[string]bool {
	client := reflect.TypeFor[*api.Client]()
	inClient := func(t reflect.Type) bool { return t != nil && t.PkgPath() == client.Elem().PkgPath() }
	names := map[string]bool{}
	for endpoints := []reflect.Type{client}; len(endpoints) > 0; endpoints = endpoints[1:] {
		for i := range endpoints[0].NumMethod() {
			method := endpoints[0].Method(i).Type
			if endpoints[0] == client && method.NumIn() == 1 && method.NumOut() == 1 && inClient(structOf(method.Out(0))) {
				endpoints = append(endpoints, method.Out(0))
			}
			for j := 1; j < method.NumIn(); j++ {
				if parameter := structOf(method.In(j)); inClient(parameter) {
					names[parameter.Name()] = true
				}
			}
		}
	}
	return names
}

// entryKinds returns the string constants in the client's source that it accepts as the kind of a config entry.
func entryKinds(t *testing.T) []string {
	files, _ := filepath.Glob("../*.go")
	kinds := map[string]bool{}
	for _, file := range files {
		for _, constant := range regexp.MustCompile(`= "([a-z-]+)"`).FindAllStringSubmatch(readFile(t, file), -1) {
			if _, err := api.MakeConfigEntry(constant[1], ""); err == nil {
				kinds[constant[1]] = true
			}
		}
	}
	if !kinds[api.ServiceDefaults] {
		t.Fatalf("the client's source is not in the parent directory; found only the kinds %v", kinds)
	}
	return slices.Sorted(maps.Keys(kinds))
}

func readFile(t *testing.T, name string) string {
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
