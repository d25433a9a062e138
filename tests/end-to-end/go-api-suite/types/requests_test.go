package types

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/hashicorp/consul/api"
)

// A subject is a type of the client, with a way to write it, read it back and remove it again.
type subject struct {
	zero func() any
	// roundTrip returns the write's error, or else what was read, as the same type. It panics if the read fails.
	roundTrip func(any) (any, error)
}

// request returns the subject for T. The write returns a function that reads the result, as anything that has T's JSON keys.
func request[T any](write func(*T) (read func() any, err error)) subject {
	return subject{
		zero: func() any { return new(T) },
		roundTrip: func(value any) (any, error) {
			// Some methods of the client change their argument.
			argument := *value.(*T)
			read, err := write(&argument)
			if err != nil {
				return nil, err
			}
			return as[T](read()), nil
		},
	}
}

// as converts between types that have JSON keys in common. Later values overwrite earlier ones.
func as[T any](values ...any) *T {
	var result T
	for _, value := range values {
		if same, ok := value.(*T); ok && same != nil {
			result = *same
		} else {
			must(0, json.Unmarshal(must(json.Marshal(value)), &result))
		}
	}
	return &result
}

type keys = map[string]any

func (c *cluster) entry(kind string) subject {
	return subject{
		zero: func() any { return must(api.MakeConfigEntry(kind, "subject")) },
		roundTrip: func(value any) (any, error) {
			entry := value.(api.ConfigEntry)
			if _, _, err := c.ConfigEntries().Set(entry, nil); err != nil {
				return nil, err
			}
			name := entry.GetName()
			if kind == api.ProxyDefaults {
				name = api.ProxyConfigGlobal
			}
			defer func() { must(c.ConfigEntries().Delete(kind, name, nil)) }()
			return first(c.ConfigEntries().Get(kind, name, nil)), nil
		},
	}
}

func (c *cluster) requests() []subject {
	return append(append(c.aclRequests(), c.catalogRequests()...), c.otherRequests()...)
}

func (c *cluster) aclRequests() []subject {
	acl := c.ACL()
	token := func(created *api.ACLToken) *api.ACLToken {
		defer acl.TokenDelete(created.AccessorID, nil)
		return first(acl.TokenRead(created.AccessorID, nil))
	}
	return []subject{
		request(func(value *api.ACLToken) (func() any, error) {
			created, _, err := acl.TokenCreate(value, nil)
			return func() any { return token(created) }, err
		}),
		request(func(value *api.ACLPolicy) (func() any, error) {
			created, _, err := acl.PolicyCreate(value, nil)
			return func() any {
				defer acl.PolicyDelete(created.ID, nil)
				return first(acl.PolicyRead(created.ID, nil))
			}, err
		}),
		request(func(value *api.ACLRole) (func() any, error) {
			created, _, err := acl.RoleCreate(value, nil)
			return func() any {
				defer acl.RoleDelete(created.ID, nil)
				return first(acl.RoleRead(created.ID, nil))
			}, err
		}),
		request(func(value *api.ACLAuthMethod) (func() any, error) {
			_, _, err := acl.AuthMethodCreate(value, nil)
			return func() any {
				defer acl.AuthMethodDelete(value.Name, nil)
				return first(acl.AuthMethodRead(value.Name, nil))
			}, err
		}),
		request(func(value *api.ACLBindingRule) (func() any, error) {
			created, _, err := acl.BindingRuleCreate(value, nil)
			return func() any {
				defer acl.BindingRuleDelete(created.ID, nil)
				return first(acl.BindingRuleRead(created.ID, nil))
			}, err
		}),
		request(func(value *api.ACLLoginParams) (func() any, error) {
			created, _, err := acl.Login(value, nil)
			return func() any { return token(created) }, err
		}),
	}
}

func (c *cluster) catalogRequests() []subject {
	agent, catalog := c.Agent(), c.Catalog()
	removeNode := func(node string) { must(catalog.Deregister(&api.CatalogDeregistration{Node: node}, nil)) }
	return []subject{
		request(func(value *api.AgentServiceRegistration) (func() any, error) {
			return func() any {
				id := value.ID
				if id == "" {
					id = value.Name
				}
				defer agent.ServiceDeregister(id)
				service := first(agent.Service(id, nil))
				return as[api.AgentServiceRegistration](service, keys{"Name": service.Service})
			}, agent.ServiceRegister(value)
		}),
		request(func(value *api.AgentCheckRegistration) (func() any, error) {
			return func() any {
				defer agent.CheckDeregister(value.ID)
				check := must(agent.Checks())[value.ID]
				return as[api.AgentCheckRegistration](check, keys{"ID": check.CheckID})
			}, agent.CheckRegister(value)
		}),
		request(func(value *api.CatalogRegistration) (func() any, error) {
			_, err := catalog.Register(value, nil)
			return func() any {
				defer removeNode(value.Node)
				node := first(catalog.NodeServiceList(value.Node, nil))
				read := as[api.CatalogRegistration](node.Node, keys{"NodeMeta": node.Node.Meta})
				for _, service := range node.Services {
					read.Service = service
				}
				read.Checks = first(c.Health().Node(value.Node, nil))
				for _, check := range read.Checks {
					read.Check = as[api.AgentCheck](check)
				}
				return read
			}, err
		}),
		request(func(value *api.CatalogDeregistration) (func() any, error) {
			_, err := catalog.Deregister(value, nil)
			return func() any { return nil }, err
		}),
		request(func(value *api.TxnOp) (func() any, error) {
			node := &api.NodeTxnOp{Verb: api.NodeSet, Node: api.Node{Node: "host", Address: "192.0.2.1"}}
			service := &api.ServiceTxnOp{Verb: api.ServiceSet, Node: "host", Service: api.AgentService{ID: "subject", Service: "subject"}}
			applied, response, _, err := c.Txn().Txn(api.TxnOps{{Node: node}, {Service: service}, value}, nil)
			if err == nil && !applied {
				err = fmt.Errorf("%s", response.Errors[0].What)
			}
			return func() any {
				defer removeNode("host")
				// The response has what was stored, except for a key's value.
				result, read := response.Results[len(response.Results)-1], &api.TxnOp{}
				switch {
				case result.KV != nil:
					read.KV = as[api.KVTxnOp](first(c.KV().Get(result.KV.Key, nil)))
				case result.Node != nil:
					read.Node = &api.NodeTxnOp{Node: *result.Node}
				case result.Service != nil:
					read.Service = &api.ServiceTxnOp{Node: "host", Service: *first(catalog.NodeServiceList("host", nil)).Services[0]}
				case result.Check != nil:
					read.Check = &api.CheckTxnOp{Check: *result.Check}
				}
				return read
			}, err
		}),
		request(func(value *api.CoordinateEntry) (func() any, error) {
			_, err := c.Coordinate().Update(value, nil)
			return func() any { return nil }, err
		}),
	}
}

func (c *cluster) otherRequests() []subject {
	ctx, peerings := context.Background(), 0
	// A deleted peering keeps its name for a while, so each write uses a new one.
	peerName := func(name string) string {
		peerings++
		if name == "" {
			return ""
		}
		return fmt.Sprint(name, "-", peerings)
	}
	peering := func(name string) any {
		defer c.Peerings().Delete(ctx, name, nil)
		return first(c.Peerings().Read(ctx, name, nil))
	}
	return []subject{
		request(func(value *api.KVPair) (func() any, error) {
			_, err := c.KV().Put(value, nil)
			return func() any { return first(c.KV().Get(value.Key, nil)) }, err
		}),
		request(func(value *api.SessionEntry) (func() any, error) {
			id, _, err := c.Session().Create(value, nil)
			return func() any {
				defer c.Session().Destroy(id, nil)
				return first(c.Session().Info(id, nil))
			}, err
		}),
		request(func(value *api.UserEvent) (func() any, error) {
			var fired api.UserEvent
			id, _, err := c.Event().Fire(value, nil)
			return func() any {
				for index := uint64(0); fired.ID != id; {
					events, meta, err := c.Event().List(value.Name, &api.QueryOptions{WaitIndex: index})
					if index = must(meta, err).LastIndex; len(events) > 0 {
						fired = *events[len(events)-1]
					}
				}
				return &fired
			}, err
		}),
		request(func(value *api.PreparedQueryDefinition) (func() any, error) {
			id, _, err := c.PreparedQuery().Create(value, nil)
			return func() any {
				defer c.PreparedQuery().Delete(id, nil)
				return first(c.PreparedQuery().Get(id, nil))[0]
			}, err
		}),
		request(func(value *api.Intention) (func() any, error) {
			write := c.Connect().IntentionUpsert
			if value.Meta != nil {
				write = func(legacy *api.Intention, _ *api.WriteOptions) (meta *api.WriteMeta, err error) {
					_, meta, err = c.Connect().IntentionCreate(legacy, nil)
					return
				}
			}
			_, err := write(value, nil)
			return func() any {
				defer c.ConfigEntries().Delete(api.ServiceIntentions, value.DestinationName, nil)
				return first(c.Connect().Intentions(nil))[0]
			}, err
		}),
		request(func(value *api.AgentAuthorizeParams) (func() any, error) {
			_, err := c.Agent().ConnectAuthorize(value)
			return func() any { return nil }, err
		}),
		request(func(value *api.DiscoveryChainOptions) (func() any, error) {
			response, _, err := c.DiscoveryChain().Get("web", value, nil)
			return func() any {
				chain := response.Chain
				target := chain.Targets[chain.Nodes[chain.StartNode].Resolver.Target]
				return &api.DiscoveryChainOptions{
					EvaluateInDatacenter:   chain.Datacenter,
					OverrideMeshGateway:    target.MeshGateway,
					OverrideProtocol:       chain.Protocol,
					OverrideConnectTimeout: target.ConnectTimeout,
				}
			}, err
		}),
		request(func(value *api.PeeringGenerateTokenRequest) (func() any, error) {
			value.PeerName = peerName(value.PeerName)
			_, _, err := c.Peerings().GenerateToken(ctx, *value, nil)
			return func() any { return peering(value.PeerName) }, err
		}),
		request(func(value *api.PeeringEstablishRequest) (func() any, error) {
			value.PeerName = peerName(value.PeerName)
			if value.PeeringToken != "" {
				offer := api.PeeringGenerateTokenRequest{PeerName: value.PeerName}
				value.PeeringToken = first(c.peer.Peerings().GenerateToken(ctx, offer, nil)).PeeringToken
			}
			_, _, err := c.Peerings().Establish(ctx, *value, nil)
			return func() any { return peering(value.PeerName) }, err
		}),
		request(func(value *api.CAConfig) (func() any, error) {
			_, err := c.Connect().CASetConfig(value, nil)
			return func() any { return first(c.Connect().CAGetConfig(nil)) }, err
		}),
		request(func(value *api.AutopilotConfiguration) (func() any, error) {
			return func() any { return must(c.Operator().AutopilotGetConfiguration(nil)) },
				c.Operator().AutopilotSetConfiguration(value, nil)
		}),
	}
}
