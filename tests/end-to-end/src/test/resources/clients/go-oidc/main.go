// Creates an OIDC auth method and signs in with Consul's Go client.
// Usage: oidc ISSUER CLIENT_ID CLIENT_SECRET
package main

import (
	"fmt"
	"log"
	"net/http"
	"os"

	"github.com/hashicorp/consul/api"
)

const redirectURI = "http://localhost:8550/oidc/callback"

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func createMethod(acl *api.ACL) {
	management := &api.WriteOptions{Token: os.Getenv("MANAGEMENT_TOKEN")}
	config := api.OIDCAuthMethodConfig{
		OIDCDiscoveryURL:    os.Args[1],
		OIDCClientID:        os.Args[2],
		OIDCClientSecret:    os.Args[3],
		AllowedRedirectURIs: []string{redirectURI},
		ClaimMappings:       map[string]string{"sub": "user"},
	}
	method := &api.ACLAuthMethod{Name: "go", Type: "oidc", Config: config.RenderToConfig()}
	_, _, err := acl.AuthMethodCreate(method, management)
	check(err)
	rule := &api.ACLBindingRule{AuthMethod: "go", BindType: api.BindingRuleBindTypeService, BindName: "${value.user}"}
	_, _, err = acl.BindingRuleCreate(rule, management)
	check(err)
}

func main() {
	client, err := api.NewClient(api.DefaultConfig())
	check(err)
	acl := client.ACL()
	createMethod(acl)

	authURL, _, err := acl.OIDCAuthURL(
		&api.ACLOIDCAuthURLParams{AuthMethod: "go", RedirectURI: redirectURI, ClientNonce: "nonce"}, nil)
	check(err)
	browser := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	response, err := browser.Get(authURL)
	check(err)
	check(response.Body.Close())
	redirect, err := response.Location()
	check(err)

	token, _, err := acl.OIDCCallback(&api.ACLOIDCCallbackParams{
		AuthMethod:  "go",
		State:       redirect.Query().Get("state"),
		Code:        redirect.Query().Get("code"),
		ClientNonce: "nonce",
	}, nil)
	check(err)
	self, _, err := acl.TokenReadSelf(&api.QueryOptions{Token: token.SecretID})
	check(err)
	fmt.Println("signed in as", self.ServiceIdentities[0].ServiceName)

	_, err = acl.Logout(&api.WriteOptions{Token: token.SecretID})
	check(err)
	fmt.Println("signed out")
}
