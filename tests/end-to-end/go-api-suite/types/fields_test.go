package types

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/consul/api"
)

// A field is a path of names through structs, pointers and lists of structs, down to a value that is compared whole.
type field []string

func (f field) String() string { return strings.Join(f, ".") }

var timeType = reflect.TypeFor[time.Time]()

// structOf returns the struct that a type holds, directly or in pointers, slices and maps, or nil if there is none.
func structOf(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice || t.Kind() == reflect.Map {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct || t == timeType {
		return nil
	}
	return t
}

// The sidecar and the checks in a service definition are tested as AgentServiceRegistration and AgentCheckRegistration.
func isTestedAlone(member reflect.StructField) bool {
	return member.Name == "SidecarService" || structOf(member.Type) == reflect.TypeFor[api.AgentServiceCheck]() && !member.Anonymous
}

// fieldsOf lists the exported fields of a struct.
func fieldsOf(t reflect.Type) []field {
	var fields []field
	for i := range t.NumField() {
		member := t.Field(i)
		inner := structOf(member.Type)
		switch {
		case !member.IsExported() || isTestedAlone(member):
		case inner == nil:
			fields = append(fields, field{member.Name})
		default:
			for _, rest := range fieldsOf(inner) {
				fields = append(fields, append(field{member.Name}, rest...))
			}
		}
	}
	return fields
}

// valuesOf returns the values of a field that are not zero or empty, by their position in the enclosing lists.
func valuesOf(v reflect.Value, f field) map[string]any {
	values := map[string]any{}
	var visit func(reflect.Value, field, string)
	visit = func(v reflect.Value, f field, position string) {
		switch {
		case !v.IsValid() || v.IsZero():
		case v.Kind() == reflect.Pointer:
			visit(v.Elem(), f, position)
		case len(f) == 0 && v.Type() == timeType:
			values[position] = v.Interface().(time.Time).UTC()
		case len(f) == 0:
			if v.Kind() != reflect.Slice && v.Kind() != reflect.Map || v.Len() > 0 {
				values[position] = v.Interface()
			}
		case v.Kind() == reflect.Struct:
			visit(v.FieldByName(f[0]), f[1:], position)
		default:
			for key, element := range v.Seq2() {
				visit(element, f, fmt.Sprintf("%s[%v]", position, key))
			}
		}
	}
	visit(v, f, "")
	return values
}

// fill sets a field to a sample value, and creates the structs on its path. In a list, it uses the first element.
func fill(v reflect.Value, f field) {
	switch v.Kind() {
	case reflect.Pointer:
		if v.IsNil() {
			v.Set(reflect.New(v.Type().Elem()))
		}
		fill(v.Elem(), f)
	case reflect.Slice:
		if v.Len() == 0 {
			v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		}
		fill(v.Index(0), f)
	case reflect.Map:
		key, element := reflect.ValueOf("x"), reflect.New(v.Type().Elem()).Elem()
		if v.Len() == 0 {
			v.Set(reflect.MakeMap(v.Type()))
		} else {
			key = slices.MinFunc(v.MapKeys(), func(a, b reflect.Value) int { return strings.Compare(a.String(), b.String()) })
			element.Set(v.MapIndex(key))
		}
		fill(element, f)
		v.SetMapIndex(key, element)
	case reflect.Struct:
		if len(f) == 0 {
			v.Set(reflect.ValueOf(time.Now().Add(time.Hour).Truncate(time.Second)))
		} else {
			fill(v.FieldByName(f[0]), f[1:])
		}
	case reflect.String:
		v.SetString("x")
	case reflect.Interface:
		v.Set(reflect.ValueOf("x"))
	case reflect.Bool:
		v.SetBool(true)
	default:
		sample := reflect.ValueOf(7)
		if strings.HasSuffix(v.Type().Name(), "Duration") {
			sample = reflect.ValueOf(2 * time.Minute)
		}
		v.Set(sample.Convert(v.Type()))
	}
}
