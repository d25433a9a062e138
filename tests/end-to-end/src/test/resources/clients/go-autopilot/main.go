// Prints the redundancy zones and read replicas in the autopilot state.
package main

import (
	"fmt"
	"log"
	"sort"

	"github.com/hashicorp/consul/api"
)

func main() {
	client, err := api.NewClient(api.DefaultConfig())
	if err != nil {
		log.Fatal(err)
	}
	state, err := client.Operator().AutopilotState(nil)
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Printf("tolerance %d, optimistic %d\n", state.FailureTolerance, state.OptimisticFailureTolerance)
	var names []string
	for name := range state.RedundancyZones {
		names = append(names, name)
	}
	sort.Strings(names)
	for _, name := range names {
		zone := state.RedundancyZones[name]
		var types []string
		for _, id := range zone.Servers {
			types = append(types, string(state.Servers[id].NodeType))
		}
		sort.Strings(types)
		fmt.Printf("%s: tolerance %d, %d voter, %v\n", name, zone.FailureTolerance, len(zone.Voters), types)
	}
	for _, id := range state.ReadReplicas {
		server := state.Servers[id]
		fmt.Println(server.Name+":", server.NodeType, server.ReadReplica, server.Status, server.RedundancyZone)
	}
}
