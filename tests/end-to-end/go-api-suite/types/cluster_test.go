package types

import (
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"math/big"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/consul/api"
	"github.com/hashicorp/consul/sdk/testutil"
)

// A cluster is an agent with ACLs, the objects that the examples refer to, and a second datacenter to peer with.
type cluster struct {
	*api.Client
	peer      *api.Client
	variables map[string]string
}

const managementToken = "7e57ab1e-0000-4000-8000-000000000001"

func startCluster(t *testing.T) *cluster {
	client, server := startAgent(t, "dc1")
	peer, _ := startAgent(t, "dc2")
	c := &cluster{client, peer, map[string]string{"AGENT": server.HTTPAddr, "NODE": server.Config.NodeName}}
	c.createKey()
	c.variables["POLICY"] = first(c.ACL().PolicyCreate(&api.ACLPolicy{Name: "policy"}, nil)).ID
	c.variables["ROLE"] = first(c.ACL().RoleCreate(&api.ACLRole{Name: "role"}, nil)).ID
	c.variables["SESSION"] = first(c.Session().CreateNoChecks(nil, nil))
	config := map[string]any{"JWTValidationPubKeys": []string{c.variables["PUBLIC_KEY"]}}
	first(c.ACL().AuthMethodCreate(&api.ACLAuthMethod{Name: "method", Type: "jwt", Config: config}, nil))
	first(c.ACL().BindingRuleCreate(&api.ACLBindingRule{AuthMethod: "method", BindType: "role", BindName: "role"}, nil))
	for _, entry := range []string{
		`{"Kind": "service-defaults", "Name": "web", "Protocol": "http"}`,
		`{"Kind": "service-defaults", "Name": "api", "Protocol": "http"}`,
		`{"Kind": "service-resolver", "Name": "api", "Subsets": {"x": {"OnlyPassing": true}}}`,
		`{"Kind": "jwt-provider", "Name": "provider", "JSONWebKeySet": {"Local": {"Filename": "keys.json"}}}`,
	} {
		first(c.ConfigEntries().Set(must(api.DecodeConfigEntryFromJSON([]byte(entry))), nil))
	}
	check := &api.AgentServiceCheck{CheckID: "check", TTL: "1h", Status: api.HealthPassing}
	must(0, c.Agent().ServiceRegister(&api.AgentServiceRegistration{Name: "web", Port: 80, Tags: []string{"a"}, Check: check}))
	return c
}

func startAgent(t *testing.T, datacenter string) (*api.Client, *testutil.TestServer) {
	server := must(testutil.NewTestServerConfigT(t, func(config *testutil.TestServerConfig) {
		config.Datacenter, config.PrimaryDatacenter = datacenter, datacenter
		config.Stdout = io.Discard
		config.Ports.GRPCTLS = config.Ports.GRPC
		config.Ports.GRPC = -1
		config.ACL.Enabled, config.ACL.DefaultPolicy = true, "deny"
		config.ACL.Tokens.InitialManagement, config.ACL.Tokens.Agent = managementToken, managementToken
	}))
	t.Cleanup(func() { _ = server.Stop() })
	server.WaitForLeader(t)
	return must(api.NewClient(&api.Config{Address: server.HTTPAddr, Token: managementToken})), server
}

// createKey defines a key pair, a certificate for it, and a JWT that it has signed.
func (c *cluster) createKey() {
	key := must(rsa.GenerateKey(rand.Reader, 2048))
	template := &x509.Certificate{SerialNumber: big.NewInt(1), DNSNames: []string{"example.com"}, NotAfter: time.Now().Add(time.Hour)}
	define := func(name, label string, der []byte) {
		c.variables[name] = string(pem.EncodeToMemory(&pem.Block{Type: label, Bytes: der}))
	}
	define("PRIVATE_KEY", "RSA PRIVATE KEY", x509.MarshalPKCS1PrivateKey(key))
	define("PUBLIC_KEY", "PUBLIC KEY", must(x509.MarshalPKIXPublicKey(key.Public())))
	define("CERTIFICATE", "CERTIFICATE", must(x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)))

	encode := base64.RawURLEncoding.EncodeToString
	signed := encode([]byte(`{"alg":"RS256"}`)) + "." + encode(fmt.Appendf(nil, `{"iat":%d,"exp":%d}`, time.Now().Unix(), template.NotAfter.Unix()))
	digest := sha256.Sum256([]byte(signed))
	c.variables["JWT"] = signed + "." + encode(must(key.Sign(rand.Reader, digest[:], crypto.SHA256)))
}

// variable returns the value of $NAME in examples.json, escaped for a JSON string.
func (c *cluster) variable(name string) string {
	return strings.Trim(string(must(json.Marshal(c.variables[name]))), `"`)
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func first[T, Meta any](value T, _ Meta, err error) T {
	return must(value, err)
}
